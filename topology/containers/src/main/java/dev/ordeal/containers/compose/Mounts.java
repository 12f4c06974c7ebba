package dev.ordeal.containers.compose;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Entries of a service's {@code volumes}, in Compose's long syntax. */
final class Mounts {
  private Mounts() {}

  /** The engine refuses it if the source is missing, instead of creating that. */
  static ObjectNode bind(String source, String target) {
    ObjectNode mount = mount("bind", source, target);
    mount.putObject("bind").put("create_host_path", false);
    return mount;
  }

  /** While it is empty, it takes the content, owner and mode of the image's folder. */
  static ObjectNode volume(String volume, String target) {
    return mount("volume", volume, target);
  }

  /** A volume that takes nothing from the image. */
  static ObjectNode unfilled(String volume, String target) {
    ObjectNode mount = volume(volume, target);
    mount.putObject("volume").put("nocopy", true);
    return mount;
  }

  private static ObjectNode mount(String type, String source, String target) {
    ObjectNode mount = JsonNodeFactory.instance.objectNode();
    return mount.put("type", type).put("source", source).put("target", target);
  }
}
