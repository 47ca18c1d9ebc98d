version: 1
name: added-partitions
description: The input gets another partition, which has records before the application finds it.
needs: [input]
steps:
  - name: Add a partition, and write to it
    provoke: added-partitions
  - name: Wait until the application works
    app: await
