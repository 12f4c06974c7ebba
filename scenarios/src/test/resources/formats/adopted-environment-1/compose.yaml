# Stands in for the project: the environment file only needs it to exist.
services: {}
