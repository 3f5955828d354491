kubectl annotate secrets --all -A rewritten=1
