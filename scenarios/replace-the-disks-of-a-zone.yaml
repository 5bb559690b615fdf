# yaml-language-server: $schema=schema/scenario.schema.json
question: Does a zone with new, empty disks copy everything back while clients write?
tags: [disk, zone]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - { after: 5s, wipe: { zone-of: { role: quorum-leader } } }
