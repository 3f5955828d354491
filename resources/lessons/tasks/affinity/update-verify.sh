. /opt/orrery/placement.sh
one_at_a_time() {
  conforms deployment/cache '.spec.strategy | must(.rollingUpdate; "has the strategy \(.type), which stops both pods at once"),
    (.rollingUpdate | (.maxUnavailable | tostring) as $most
      | must(if $most | endswith("%") then ($most | rtrimstr("%") | tonumber) as $percent
          | $percent < 100 and ($percent >= 50 or .maxSurge == 0 or .maxSurge == "0%")
        else $most == "1" end;
        "has maxUnavailable \($most)\(if $most == "25%" then ", the default, which rounds down to 0 pods" else "" end). One of its 2 pods may be missing"))'
}
check 'An update can stop one old pod first, but not both' one_at_a_time
check 'It has 2 ready, up-to-date replicas' rolled_out deployment/cache 2
check 'They are on node02 and node03' pods_on '^(node02 node03|node03 node02)$'
guard 'A pod of cache may never share a node with another' keeps_apart
guard 'It keeps the disk rule' has_disk_rule
