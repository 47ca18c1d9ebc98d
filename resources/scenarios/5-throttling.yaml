version: 1
name: throttling
description: A quota slows the application down, and a backlog builds up.
steps:
  - name: Limit the application to a fraction of its rate
    run: quota set --client-id $CLIENT_ID producer_byte_rate=$LOW_RATE consumer_byte_rate=$LOW_RATE
  - name: Wait until it is throttled
    run: clients --client-id $CLIENT_ID
    until: $[*].throttle_ms > 0
  - wait: 10s
  - name: Remove the quota
    run: quota unset --client-id $CLIENT_ID producer_byte_rate consumer_byte_rate
  - name: Wait until the application works
    app: await
