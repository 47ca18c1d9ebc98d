"""CloudFormation: MiniStack's template engine with resource handlers that call the gateway (decision 0184).

api.py receives requests, lifecycle.py runs the operations that they start, and provisioning.py connects the
engine to resources/.
"""
