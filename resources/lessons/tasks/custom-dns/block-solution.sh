# A server block of its own gets only the queries for corp.example, so Service names are not affected.
cat >> Corefile <<EOF

corp.example:53 {
    hosts {
        192.0.2.25 ledger.corp.example
    }
}
EOF
