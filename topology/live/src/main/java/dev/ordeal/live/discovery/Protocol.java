package dev.ordeal.live.discovery;

/** What answers on a listening socket. */
enum Protocol {
  /** A postmaster. */
  SERVER,
  /** PostgreSQL's protocol, from a proxy or a pooler. */
  PROXY,
  /** Patroni's REST API. */
  AGENT,
  STORE_CLIENTS,
  STORE_PEERS,
  /** HAProxy's statistics page. */
  STATISTICS,
  /** The connection was closed without an answer, as by a proxy that has no server yet. */
  CLOSED,
  OTHER
}
