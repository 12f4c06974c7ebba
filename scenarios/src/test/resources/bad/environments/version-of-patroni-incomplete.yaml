versions: { patroni: 4.1 }
