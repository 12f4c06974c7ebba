"""Starts an agent with the configuration of a folder, says as JSON what came of it, and ends it.

Needs: root in the container of a node, the agent's name, the folder, and what the network's addresses
begin with, in the place of the files' 198.18.0.; of the three etcd in them there is one.
Leaves: nothing of the cluster; what the agent made outside of it stays.
"""

import glob
import grp
import http.client
import json
import os
import pwd
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Mapping

import yaml
from patroni.config import Config

ETC = "/etc/patroni"
LOG = "/tmp/agent.log"
LIMIT = 60
PATH = "/usr/lib/postgresql/bin:/usr/local/bin:/usr/bin:/bin"
RED_HATS = "/usr/pgsql-17"
# Where people keep what their files name.
FOLDERS = [
    "/pg",
    "/pg/archive",
    "/pg/conf",
    "/pg/log",
    "/pg/log/patroni",
    "/data",
    "/var/lib/pgsql",
    "/var/log/patroni",
    "/var/log/postgresql",
    "/var/run/postgresql",
    "/etc/postgresql",
]

# Sections that may stand before any key.
PATHS = {"bootstrap", "dcs", "postgresql", "parameters"}
# What is asked of the server: the first column names a fact, the others are its value.
QUESTIONS = {
    "setting": "SELECT name, setting FROM pg_settings",
    "waits for a restart:": "SELECT name, pending_restart FROM pg_settings WHERE pending_restart",
    "host rule": "SELECT row_number() OVER (ORDER BY line_number), type, database, user_name, address, netmask, auth_method, options, error FROM pg_hba_file_rules",
    "user mapping": "SELECT row_number() OVER (ORDER BY line_number), map_name, sys_name, pg_username, error FROM pg_ident_file_mappings",
    "database": "SELECT datname, pg_encoding_to_char(encoding), datcollate, datctype FROM pg_database",
    "role": "SELECT rolname, rolsuper, rolreplication, rolcreatedb, rolcreaterole, rolcanlogin, rolpassword ~ '^SCRAM' FROM pg_authid WHERE rolname !~ '^pg_'",
    "function": "SELECT oid::regprocedure, proacl FROM pg_proc WHERE proname IN ('pg_ls_dir', 'pg_stat_file', 'pg_read_binary_file')",
    "slot": "SELECT slot_name, slot_type, plugin, database FROM pg_replication_slots",
}


def environment(folder):
    """What people give to the process: by an env_file, or by compose."""
    found = {}
    if os.path.exists(folder + "/patroni.env"):
        with open(folder + "/patroni.env") as lines:
            found = dict(line.rstrip("\n").split("=", 1) for line in lines if re.match("[A-Za-z]", line))
    if os.path.exists(folder + "/compose.yaml"):
        with open(folder + "/compose.yaml") as text:
            given = yaml.safe_load(text)["services"]["patroni1"]["environment"]
        found = dict(each.split("=", 1) for each in given) if isinstance(given, list) else given
    return {name: str(value) for name, value in found.items()}


def place(folder, network):
    """Puts the files where they are read, with the addresses that there are."""
    shutil.rmtree(ETC, ignore_errors=True)
    shutil.copytree(folder, ETC)
    for parent, _, files in os.walk(ETC):
        shutil.chown(parent, "postgres", "postgres")
        for path in [os.path.join(parent, name) for name in files]:
            with open(path, newline="") as file:
                text = file.read()
            with open(path, "w", newline="") as file:
                file.write(re.sub(r"198\.18\.0\.", network, re.sub(r"198\.18\.0\.2[23]\b", "198.18.0.21", text)))
            shutil.chown(path, "postgres", "postgres")


def as_postgres():
    user = pwd.getpwnam("postgres")
    os.setgroups([grp.getgrnam("postgres").gr_gid])
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)


def answer(address, path):
    """Code and body of the agent's REST API; no code where it is silent."""
    host, port = address.rsplit(":", 1)
    connection = http.client.HTTPConnection(host, int(port), timeout=5)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()
    except OSError:
        return None, ""
    finally:
        connection.close()


def is_running_primary(address):
    return answer(address, "/primary")[0] == 200 and json.loads(answer(address, "/patroni")[1])["state"] == "running"


def until(condition, agent):
    end = time.monotonic() + LIMIT
    while time.monotonic() < end and agent.poll() is None:
        if condition():
            return True
        time.sleep(0.3)
    return False


def log_of(configuration):
    text = open(LOG).read()
    for path in glob.glob((configuration.get("log") or {}).get("dir", "-") + "/*.log"):
        text += open(path).read()
    return text


def warnings(configuration):
    """The lines of the agent's log that warn of something, by the keys of the configuration in them."""
    keys = set(keys_of(configuration)) - PATHS
    found = {}
    for line in log_of(configuration).splitlines():
        if re.search("WARNING|ERROR|CRITICAL", line):
            # What follows "ignored:" is the reason, which may name other keys.
            words = re.findall(r"\w+(?:\.\w+)*", line.partition(" is ignored: ")[0])
            for key in keys:
                if any(word == key or word.endswith("." + key) for word in words):
                    found.setdefault(key, []).append(line)
    return found


def keys_of(section):
    for key, value in section.items():
        if isinstance(value, Mapping):
            yield from keys_of(value)
        yield str(key)


def rows(server, statement):
    command = ["psql", "-XAtq", "--field-separator= | ", "--record-separator-zero", "--command", statement]
    done = subprocess.run(command, env=server, preexec_fn=as_postgres, capture_output=True, text=True)
    if done.returncode:
        raise RuntimeError(done.stderr)
    return [row.split(" | ", 1) for row in done.stdout.split("\0") if row]


def without_nulls(value):
    if isinstance(value, dict):
        return {key: without_nulls(each) for key, each in value.items() if each is not None}
    return value


def facts(server, rest):
    """What can be seen of the server and of the agent."""
    seen = {f"{kind} {name}": value for kind, question in QUESTIONS.items() for name, value in rows(server, question)}
    for key, value in without_nulls(json.loads(answer(rest, "/config")[1])).items():
        seen["dynamic " + key] = json.dumps(value, sort_keys=True)
    for key, value in json.loads(answer(rest, "/cluster")[1])["members"][0].items():
        if key in ("name", "api_url", "host", "port", "tags", "pending_restart"):
            seen["member's " + key] = json.dumps(value)
    return seen


def has_its_slots(server, rest):
    wanted = json.loads(answer(rest, "/config")[1]).get("slots") or {}
    return set(wanted) <= {name for name, _ in rows(server, QUESTIONS["slot"])}


def prepare():
    for each in FOLDERS:
        os.makedirs(each, exist_ok=True)
        shutil.chown(each, "postgres", "postgres")
    if not os.path.exists(RED_HATS):
        os.symlink("/usr/lib/postgresql/17", RED_HATS)


def remove(data):
    for each in glob.glob(data.rstrip("/") + "*"):
        shutil.rmtree(each, ignore_errors=True)


def main(agent_name, folder, network="198.18.0."):
    prepare()
    for each in glob.glob("/var/log/patroni/*") + glob.glob("/pg/log/patroni/*"):
        os.remove(each)
    place(folder, network)
    given = environment(ETC)
    os.environ.update(given)
    written = [name for name in sorted(os.listdir(ETC)) if name.endswith((".yml", ".d")) and name != "compose.yaml"]
    # An image names its file whether anybody has mounted one or not.
    path = os.path.join(ETC, written[0] if written else "patroni.yml")
    configuration = Config(path, None).copy()
    postgresql = configuration["postgresql"]
    rest = configuration["restapi"]["connect_address"]
    data = postgresql["data_dir"]
    # The folder of one configuration may lie around that of another.
    remove(data)
    parent = os.path.dirname(data)
    os.makedirs(parent, exist_ok=True)
    shutil.chown(parent, "postgres", "postgres")

    with open(LOG, "w") as log:
        agent = subprocess.Popen(
            [agent_name, path],
            stdout=log,
            stderr=log,
            preexec_fn=as_postgres,
            start_new_session=True,
            cwd="/tmp",
            env={"PATH": PATH, "HOME": "/var/lib/postgresql", "LANG": "C.UTF-8", **given},
        )
    told = {}
    try:
        if until(lambda: is_running_primary(rest), agent):
            time.sleep(0.5)
            with open(data + "/postmaster.pid") as lines:
                postmaster = lines.read().splitlines()
            superuser = postgresql["authentication"]["superuser"]
            server = {
                "PATH": PATH,
                "PGHOST": os.path.join(data, postmaster[4]),
                "PGPORT": postmaster[3],
                "PGUSER": superuser["username"],
                "PGPASSWORD": str(superuser.get("password", "")),
                "PGDATABASE": "postgres",
            }
            # An agent makes them in a cycle after the one in which it took the lead.
            until(lambda: has_its_slots(server, rest), agent)
            told["facts"] = facts(server, rest)
            told["warnings"] = warnings(configuration)
        else:
            told["failed"] = log_of(configuration)[-5000:]
    finally:
        if agent.poll() is None:
            agent.send_signal(signal.SIGTERM)
            agent.wait(LIMIT)
        remove(data)
    print(json.dumps(told))


if __name__ == "__main__":
    main(*sys.argv[1:])
