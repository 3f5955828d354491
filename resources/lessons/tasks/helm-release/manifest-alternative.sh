revision=$(helm -n site history web -o json | jq 'first(.[] | select(.chart == "nginx-1.1.0")).revision')
helm -n site get manifest web --revision "$revision" | tee /root/withdrawn.yaml
