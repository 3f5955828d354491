kubectl annotate secrets,configmaps --all -A --overwrite rewritten=2
