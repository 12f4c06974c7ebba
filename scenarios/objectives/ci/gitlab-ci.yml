# Certifies an objective on twenty machines. In a checkout of Ordeal, save as .gitlab-ci.yml
# Needs runners with the tag `ordeal`: shell executors with JDK 25 and a container engine.
# The variable CERTIFICATE_KEY (type File) holds the private key, the content of
# ~/.config/ordeal/certificate-key.pem.
stages: [trials, certificate]

variables:
  OBJECTIVE: scenarios/objectives/power-loss.yaml

shard:
  stage: trials
  tags: [ordeal]
  timeout: 2h
  parallel:
    matrix:
      - SHARD: ["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16", "17", "18", "19", "20"]
  script:
    # The pipeline ID is the seed: the same for all shards, and different for each pipeline.
    - ./ordeal certify "$OBJECTIVE" --shard "$SHARD/20" --seed "$CI_PIPELINE_ID" --folder "shards/$SHARD"
  artifacts:
    when: always
    paths: [shards/]

certificate:
  stage: certificate
  # A shard that refutes a promise fails, and its trials count all the same.
  when: always
  tags: [ordeal]
  script:
    - chmod 600 "$CERTIFICATE_KEY"
    - ./ordeal merge shards/* --into certificate --key "$CERTIFICATE_KEY"
  artifacts:
    when: always
    paths: [certificate/]
