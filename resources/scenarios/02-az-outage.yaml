version: 1
name: az-outage
description: An availability zone stops responding, and returns later.
needs: [azs]
steps:
  - name: Cut off an AZ that the application depends on
    fault: az-cut
    az: $AZ1
  - name: Wait until its broker is fenced
    await: fenced
  - name: Keep the AZ cut off
    wait: 12s
  - name: Wait until the application works without that AZ
    app: await-failover
  - name: Reconnect the AZ
    heal: all
  - name: Wait until the application works
    app: await
