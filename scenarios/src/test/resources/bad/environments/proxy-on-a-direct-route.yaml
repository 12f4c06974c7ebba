route: direct
proxy: { count: 2 }
