/* Carries all traffic of a Consul agent, gossip included, over the TCP links of its environment.
 *
 * Consul advertises one IP address to all its peers, so a hosts file cannot give each peer a link
 * of its own; and it gossips by UDP, which links do not carry. Agent number N therefore binds and
 * advertises 127.0.1.N, where nothing outside its container can reach it. In the container of each
 * agent this relay
 * - listens on the loopback address of every peer, and connects to the peer by its name;
 * - listens on the container's own address, and connects to the local agent;
 * - sends the datagrams for a peer through one TCP connection to its gossip port, and loses them
 *   while that connection does not work.
 *
 * ORDEAL_CONSUL_AGENTS lists the host names of all agents, separated by spaces, and
 * ORDEAL_CONSUL_NUMBER is the place of this one among them, from 1. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { RPC_PORT = 8300, GOSSIP_PORT = 8301, HTTP_PORT = 8500 };
enum { MOST_AGENTS = 254, LARGEST_DATAGRAM = 65535 };
/* First bytes with which none of Consul's protocols begins. */
enum { DATAGRAMS = 0xF0, HTTP_GET = 'G' };
/* Milliseconds: Consul's own limit for a connection attempt; the age at which a datagram is lost. */
enum { CONNECT_LIMIT = 10000, DATAGRAM_LIMIT = 1000 };

static int self, count;
/* By number: where an agent is reached from here, and the UDP socket at its loopback address. */
static in_addr_t addresses[MOST_AGENTS + 1];
static int datagram_sockets[MOST_AGENTS + 1];

/* A listening or accepted socket that stands for one port of one agent. */
struct service {
    int socket, agent, port;
};

static void fail(const char *what, const char *why)
{
    fprintf(stderr, "consul-relay: %s: %s\n", what, why);
    exit(1);
}

static void spawn(void *(*run)(void *), struct service service)
{
    pthread_t thread;
    struct service *copy = malloc(sizeof *copy);
    if (copy == NULL)
        fail("could not start a thread", strerror(errno));
    *copy = service;
    int error = pthread_create(&thread, NULL, run, copy);
    if (error != 0)
        fail("could not start a thread", strerror(error));
    pthread_detach(thread);
}

static struct service take(void *argument)
{
    struct service service = *(struct service *)argument;
    free(argument);
    return service;
}

static in_addr_t loopback(int agent) { return htonl(0x7F000100 + agent); }

static struct sockaddr_in endpoint(in_addr_t address, int port)
{
    return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {address}};
}

static void set_option(int socket, int level, int option, int value)
{
    setsockopt(socket, level, option, &value, sizeof value);
}

static int bound(int type, in_addr_t address, int port)
{
    struct sockaddr_in local = endpoint(address, port);
    int created = socket(AF_INET, type, 0);
    set_option(created, SOL_SOCKET, SO_REUSEADDR, 1);
    if (bind(created, (struct sockaddr *)&local, sizeof local) != 0
        || (type == SOCK_STREAM && listen(created, SOMAXCONN) != 0))
        fail(inet_ntoa(local.sin_addr), strerror(errno));
    return created;
}

/* Returns -1 on failure, or as soon as the socket `client` is closed, unless that is -1. */
static int connected(in_addr_t address, int port, int limit, int client)
{
    struct sockaddr_in remote = endpoint(address, port);
    int created = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    struct pollfd events[] = {{.fd = created, .events = POLLOUT}, {.fd = client, .events = POLLRDHUP}};
    if ((connect(created, (struct sockaddr *)&remote, sizeof remote) != 0 && errno != EINPROGRESS)
        || poll(events, 2, limit) <= 0 || events[0].revents != POLLOUT) {
        close(created);
        return -1;
    }
    fcntl(created, F_SETFL, 0);
    set_option(created, IPPROTO_TCP, TCP_NODELAY, 1);
    return created;
}

/* Copies from the first socket to the second until either fails, then ends both directions. */
static void *copy(void *argument)
{
    const int *sockets = argument;
    char buffer[16384];
    ssize_t length;
    while ((length = read(sockets[0], buffer, sizeof buffer)) > 0 && write(sockets[1], buffer, length) == length)
        ;
    shutdown(sockets[0], SHUT_RDWR);
    shutdown(sockets[1], SHUT_RDWR);
    return NULL;
}

static void forward(int client, in_addr_t address, int port)
{
    int server = connected(address, port, CONNECT_LIMIT, client);
    if (server < 0)
        return;
    int requests[] = {client, server}, responses[] = {server, client};
    pthread_t thread;
    if (pthread_create(&thread, NULL, copy, responses) == 0) {
        copy(requests);
        pthread_join(thread, NULL);
    }
    close(server);
}

static int read_fully(int socket, void *buffer, ssize_t length)
{
    return recv(socket, buffer, length, MSG_WAITALL) == length;
}

/* The stream has DATAGRAMS and the sender's number, then each datagram after its length. */
static void receive_datagrams(int stream)
{
    struct sockaddr_in agent = endpoint(loopback(self), GOSSIP_PORT);
    unsigned char header[2], datagram[LARGEST_DATAGRAM];
    uint16_t length;
    if (!read_fully(stream, header, sizeof header) || header[1] < 1 || header[1] > count || header[1] == self)
        return;
    while (read_fully(stream, &length, sizeof length) && read_fully(stream, datagram, ntohs(length)))
        sendto(datagram_sockets[header[1]], datagram, ntohs(length), 0, (struct sockaddr *)&agent, sizeof agent);
}

/* Returns -1 on failure, after discarding the datagrams that have arrived meanwhile. */
static int open_datagram_stream(struct service peer)
{
    unsigned char header[] = {DATAGRAMS, self};
    int stream = connected(addresses[peer.agent], peer.port, DATAGRAM_LIMIT, -1);
    if (stream < 0) {
        while (recv(peer.socket, NULL, 0, MSG_DONTWAIT) >= 0)
            ;
        return -1;
    }
    set_option(stream, IPPROTO_TCP, TCP_USER_TIMEOUT, DATAGRAM_LIMIT);
    send(stream, header, sizeof header, MSG_MORE);
    return stream;
}

static void *send_datagrams(void *argument)
{
    struct service peer = take(argument);
    struct {
        uint16_t length;
        char datagram[LARGEST_DATAGRAM];
    } frame;
    for (int stream = -1;;) {
        ssize_t length = recv(peer.socket, frame.datagram, sizeof frame.datagram, 0);
        if (length <= 0)
            continue;
        /* The peer never writes, so any event is the end of the connection. */
        if (stream >= 0 && poll(&(struct pollfd){.fd = stream, .events = POLLIN}, 1, 0) > 0) {
            close(stream);
            stream = -1;
        }
        if (stream < 0 && (stream = open_datagram_stream(peer)) < 0)
            continue;
        frame.length = htons(length);
        length += sizeof frame.length;
        if (send(stream, &frame, length, MSG_DONTWAIT) != length) {
            close(stream);
            stream = -1;
        }
    }
    return NULL;
}

/* Ordeal tests the state of a link by an HTTP request, to which Consul's own protocols do not respond. */
static void answer_link_test(int client)
{
    static const char response[] = "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n";
    char request[1024];
    if (recv(client, request, sizeof request, 0) > 0)
        send(client, response, sizeof response - 1, 0);
}

static void *serve(void *argument)
{
    struct service client = take(argument);
    unsigned char first;
    set_option(client.socket, IPPROTO_TCP, TCP_NODELAY, 1);
    if (client.agent != self)
        forward(client.socket, addresses[client.agent], client.port);
    else if (recv(client.socket, &first, 1, MSG_PEEK) == 1)
        switch (first) {
        case DATAGRAMS:
            receive_datagrams(client.socket);
            break;
        case HTTP_GET:
            answer_link_test(client.socket);
            break;
        default:
            forward(client.socket, loopback(self), client.port);
        }
    close(client.socket);
    return NULL;
}

static void *accept_connections(void *argument)
{
    struct service listener = take(argument);
    for (;;) {
        struct service client = listener;
        client.socket = accept(listener.socket, NULL, NULL);
        if (client.socket >= 0)
            spawn(serve, client);
        else if (errno != ECONNABORTED && errno != EINTR)
            fail("could not accept a connection", strerror(errno));
    }
    return NULL;
}

/* Consul tries to reach failed agents only every 30 s, and has no setting for that. This asks the
 * local agent to join one peer each second, so that the end of a partition shows as soon as with
 * the other stores. It does not wait for the result. */
static void keep_joining(void)
{
    for (int peer = self;; peer = peer % count + 1) {
        if (peer == self && count > 1)
            continue;
        sleep(1);
        int agent = connected(htonl(INADDR_LOOPBACK), HTTP_PORT, CONNECT_LIMIT, -1);
        if (agent >= 0) {
            /* With ACLs, ORDEAL_CONSUL_TOKEN is a token that the agent accepts without asking a server. */
            const char *token = getenv("ORDEAL_CONSUL_TOKEN");
            dprintf(agent, "PUT /v1/agent/join/127.0.1.%d HTTP/1.0\r\nX-Consul-Token: %s\r\n\r\n", peer,
                    token == NULL ? "" : token);
            close(agent);
        }
    }
}

static void resolve_agents(void)
{
    const char *names = getenv("ORDEAL_CONSUL_AGENTS"), *number = getenv("ORDEAL_CONSUL_NUMBER");
    char *rest = strdup(names == NULL ? "" : names);
    for (char *name; count < MOST_AGENTS && (name = strtok_r(rest, " ", &rest)) != NULL;) {
        struct addrinfo *found;
        int error = getaddrinfo(name, NULL, &(struct addrinfo){.ai_family = AF_INET}, &found);
        if (error != 0)
            fail(name, gai_strerror(error));
        addresses[++count] = ((struct sockaddr_in *)found->ai_addr)->sin_addr.s_addr;
        freeaddrinfo(found);
    }
    self = number == NULL ? 0 : atoi(number);
    if (self < 1 || self > count)
        fail("ORDEAL_CONSUL_NUMBER", "not the place of an agent in ORDEAL_CONSUL_AGENTS");
}

int main(void)
{
    signal(SIGPIPE, SIG_IGN);
    resolve_agents();
    for (int agent = 1; agent <= count; agent++) {
        if (agent != self) {
            datagram_sockets[agent] = bound(SOCK_DGRAM, loopback(agent), GOSSIP_PORT);
            spawn(send_datagrams, (struct service){datagram_sockets[agent], agent, GOSSIP_PORT});
        }
    }
    for (int agent = 1; agent <= count; agent++) {
        in_addr_t address = agent == self ? addresses[self] : loopback(agent);
        for (int port = RPC_PORT; port <= GOSSIP_PORT; port++)
            spawn(accept_connections, (struct service){bound(SOCK_STREAM, address, port), agent, port});
    }
    keep_joining();
}
