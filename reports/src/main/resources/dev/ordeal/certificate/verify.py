import base64, json, re, sys
from cryptography.hazmat.primitives.serialization import load_pem_public_key

text = open(sys.argv[1], encoding="utf-8").read()
inside = re.search('id="envelope">(.*?)<', text)
envelope = json.loads(inside[1] if inside else text)
kind, data = envelope["payloadType"].encode(), base64.b64decode(envelope["payload"])
signed = b"DSSEv1 %d %s %d %s" % (len(kind), kind, len(data), data)
signature = base64.b64decode(envelope["signatures"][0]["sig"])
load_pem_public_key(open(sys.argv[2], "rb").read()).verify(signature, signed)
predicate = json.loads(data)["predicate"]
print("Signed result:", predicate["result"])
for group in "failedTests", "warnedTests", "passedTests":
    for line in predicate.get(group, []):
        print(" ", group[:-5] + ":", ascii(line)[1:-1])
if inside:
    print("The text of the page was not checked; rely on these lines.")
sys.exit(predicate["result"] != "PASSED")
