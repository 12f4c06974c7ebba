package dev.ordeal.environment.compose;

import static dev.ordeal.environment.compose.AllowRule.IGNORE;
import static dev.ordeal.environment.compose.AllowRule.KEEP;
import static dev.ordeal.environment.compose.AllowRule.each;
import static dev.ordeal.environment.compose.AllowRule.keys;
import static dev.ordeal.environment.compose.AllowRule.omit;
import static dev.ordeal.environment.compose.AllowRule.only;

import java.util.Locale;
import java.util.Set;

/**
 * Everything that a copy may take from a compose project. A key that is not named here is omitted
 * and reported, including those that later versions of Compose add.
 */
final class AllowList {
  private static final String MACHINE = "it gives access to this machine";
  private static final String OWN_NETWORKS = "the copy has isolated networks of its own";
  private static final String OWN_VOLUMES = "the copy has volumes of its own";
  private static final String OF_A_SERVICE = "service:.+";

  /** The engine's default capabilities, and those that act only within the container. */
  private static final Set<String> CAPABILITIES =
      Set.of(
          "AUDIT_WRITE",
          "CHOWN",
          "DAC_OVERRIDE",
          "FOWNER",
          "FSETID",
          "IPC_LOCK",
          "IPC_OWNER",
          "KILL",
          "MKNOD",
          "NET_ADMIN",
          "NET_BIND_SERVICE",
          "NET_BROADCAST",
          "NET_RAW",
          "SETFCAP",
          "SETGID",
          "SETPCAP",
          "SETUID",
          "SYS_CHROOT",
          "SYS_NICE",
          "SYS_PTRACE",
          "SYS_RESOURCE");

  private static final AllowRule LABELS =
      omit("programs on this machine act on labels, such as Traefik and autoheal");

  /** {@link Replicas} then makes services of them. */
  private static final AllowRule REPLICAS =
      only("1?\\d", "the copy runs one container of a service with so many");

  private static final AllowRule BUILD =
      keys("context", "dockerfile", "dockerfile_inline", "target", "args", "additional_contexts")
          .with(KEEP, "secrets", "ssh", "extra_hosts", "platforms", "shm_size", "ulimits")
          .with(KEEP, "cache_from", "no_cache")
          .with(only("default|none|host", "a build must not join an existing network"), "network")
          .with(omit("it would change your images or caches"), "tags", "cache_to", "pull")
          .with(omit(MACHINE), "privileged", "entitlements")
          .with(LABELS, "labels");

  private static final AllowRule DEPLOY =
      keys()
          .with(keys("condition", "delay", "max_attempts", "window"), "restart_policy")
          .with(keys().with(keys("cpus", "memory", "pids"), "limits", "reservations"), "resources")
          .with(REPLICAS, "replicas")
          .with(LABELS, "labels");

  private static final AllowRule HOOK =
      keys("command", "user", "working_dir", "environment").with(omit(MACHINE), "privileged");

  private static final AllowRule HEALTH_CHECK =
      keys("test", "interval", "timeout", "retries", "start_period", "start_interval", "disable");

  /** {@link MountSources} then checks what is mounted. */
  private static final AllowRule MOUNT =
      keys("type", "source", "target", "read_only")
          .with(
              keys()
                  .with(IGNORE, "create_host_path")
                  .with(
                      omit(
                          "the copy does not relabel files, and runs the service without SELinux"
                              + " labels"),
                      "selinux"),
              "bind")
          .with(keys("nocopy", "subpath"), "volume")
          .with(keys("size", "mode"), "tmpfs")
          .with(keys("subpath"), "image")
          .with(IGNORE, "consistency");

  private static final AllowRule SERVICE =
      keys("image", "platform", "entrypoint", "command", "environment", "env_file", "working_dir")
          .with(KEEP, "user", "group_add", "init", "tty", "stdin_open", "read_only", "tmpfs")
          .with(KEEP, "restart", "stop_signal", "stop_grace_period", "cap_drop")
          // Limits of the container's own use. The engine refuses sysctls that have no namespace.
          .with(KEEP, "cpus", "cpuset", "cpu_count", "cpu_percent", "cpu_shares", "cpu_period")
          .with(KEEP, "cpu_quota", "mem_limit", "mem_reservation", "mem_swappiness")
          .with(KEEP, "memswap_limit", "pids_limit", "shm_size", "ulimits", "blkio_config")
          .with(KEEP, "storage_opt", "sysctls")
          // Names. The copy's packet filter decides which addresses can be reached.
          .with(KEEP, "hostname", "domainname", "dns", "dns_opt", "dns_search", "extra_hosts")
          .with(KEEP, "container_name", "links")
          .with(IGNORE, "expose", "profiles", "attach", "develop")
          .with(
              only("never|build|missing|if_not_present", "a pull would replace your image"),
              "pull_policy")
          .with(BUILD, "build")
          .with(DEPLOY, "deploy")
          .with(REPLICAS, "scale")
          .with(HEALTH_CHECK, "healthcheck")
          .with(each(HOOK), "post_start", "pre_stop")
          .with(each(keys("condition", "required", "restart")), "depends_on")
          .with(each(MOUNT), "volumes")
          .with(each(only("(?!container:).+", OWN_VOLUMES)), "volumes_from")
          .with(each(keys("source", "target", "uid", "gid", "mode")), "configs", "secrets")
          .with(
              each(keys("aliases", "ipv4_address", "priority").otherwise(OWN_NETWORKS)), "networks")
          .with(
              only("none|" + OF_A_SERVICE, "the service joins the copy's default network"),
              "network_mode")
          .with(
              only(
                  "none|private|shareable|" + OF_A_SERVICE,
                  "the copy shares no namespace with this machine or with other containers"),
              "pid",
              "ipc",
              "uts",
              "cgroup",
              "userns_mode")
          .with(each(only(AllowList::isHarmlessCapability, MACHINE)), "cap_add")
          .with(
              each(only("no-new-privileges.*", "the copy keeps the engine's default confinement")),
              "security_opt")
          .with(only("\\d+", "it would put other processes at risk"), "oom_score_adj")
          .with(omit(MACHINE), "privileged", "devices", "device_cgroup_rules", "gpus", "runtime")
          .with(omit("it gives control of the container engine"), "use_api_socket")
          .with(omit("the copy publishes no ports"), "ports")
          .with(omit("the copy's logs go to the run folder"), "logging")
          .with(omit(OWN_NETWORKS), "external_links", "mac_address")
          .with(LABELS, "labels", "label_file", "annotations");

  /** Only read for names and subnets: the copy creates its networks itself. */
  private static final AllowRule NETWORK =
      keys("name")
          .with(
              keys()
                  .with(each(keys("subnet").otherwise(OWN_NETWORKS)), "config")
                  .with(only("default", OWN_NETWORKS), "driver")
                  .otherwise(OWN_NETWORKS),
              "ipam")
          .with(only("bridge", OWN_NETWORKS), "driver")
          .with(IGNORE, "internal", "attachable")
          .otherwise(OWN_NETWORKS);

  private static final AllowRule VOLUME =
      keys("name").with(only("local", OWN_VOLUMES), "driver").otherwise(OWN_VOLUMES);

  static final AllowRule PROJECT =
      keys("name")
          .with(IGNORE, "version")
          .with(each(SERVICE), "services")
          .with(each(NETWORK), "networks")
          .with(each(VOLUME), "volumes")
          .with(
              each(keys("name", "file", "environment", "content", "external")),
              "configs",
              "secrets");

  private AllowList() {}

  private static boolean isHarmlessCapability(String name) {
    return CAPABILITIES.contains(name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""));
  }
}
