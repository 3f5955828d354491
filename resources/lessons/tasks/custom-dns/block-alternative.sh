sed -i 's/^\( *\)ready$/&\n\1hosts {\n\1   192.0.2.25 ledger.corp.example\n\1   fallthrough\n\1}/' Corefile
