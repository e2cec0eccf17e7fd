h: inv_host
i: inv_host
