dependencies: [optional]
