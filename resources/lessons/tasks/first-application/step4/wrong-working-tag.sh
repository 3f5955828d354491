kubectl set image deployment hello nginx=nginx:1.26
