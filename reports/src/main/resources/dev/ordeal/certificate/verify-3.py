import base64, json, re, sys
from cryptography.hazmat.primitives.serialization import load_pem_public_key

text = open(sys.argv[1], encoding="utf-8").read()
inside = re.search('id="envelope">(.*?)<', text)
envelope = json.loads(inside[1] if inside else text)
kind, data = envelope["payloadType"].encode(), base64.b64decode(envelope["payload"])
signed = b"DSSEv1 %d %s %d %s" % (len(kind), kind, len(data), data)
signature = base64.b64decode(envelope["signatures"][0]["sig"])
load_pem_public_key(open(sys.argv[2], "rb").read()).verify(signature, signed)
print(json.dumps(json.loads(data)["predicate"], indent=1))
