# The words of environments for maintenance and backups.
archive: pgbackrest
pooler: { in-front: on, pause: on }
