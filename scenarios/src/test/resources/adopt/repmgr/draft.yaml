# A draft: only what the project's files state. Each run first observes a copy and uses
# the result instead, except for `compose.logins` and `disk`. `ordeal adopt --start`
# saves that result here.
compose:
  file: docker-compose.yml
  draft: true
route: {through: [haproxy]}
