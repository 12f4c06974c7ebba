versions: { postgresql: 12 }
