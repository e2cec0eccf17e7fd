args: {name: [curl, --allow-unauthenticated]}
refused: "`--allow-unauthenticated` is not a valid package name"
