# The flag keeps service.type. Without it, --set would start again from the chart's defaults.
helm upgrade web orrery/nginx --version 1.1.0 --namespace site --reset-then-reuse-values --set replicaCount=3
