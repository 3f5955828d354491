. /opt/orrery/restricted-pod.sh
check 'It cannot gain privileges' from_file worker.yaml has 'must(.allowPrivilegeEscalation == false; "does not have `allowPrivilegeEscalation: false` in its container. Add it to the `securityContext`")'
check 'It drops all capabilities' has '.capabilities.drop | must(any(.[]; . == "ALL"); "has \(shown) in `capabilities.drop`. It must have ALL, in capitals")'
check 'It uses the seccomp profile of the runtime' has 'setting(.seccompProfile.type)
  | must(. == "RuntimeDefault"; "has \(if . then "the seccompProfile \(.)" else "no seccompProfile" end). Its type must be RuntimeDefault")'
check 'It runs as user 10001' runs
