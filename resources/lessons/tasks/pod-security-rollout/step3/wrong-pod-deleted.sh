kubectl -n reports delete pods -l app=exporter
