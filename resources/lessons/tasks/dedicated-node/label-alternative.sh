kubectl patch node node02 -p 'metadata: {labels: {team: data}}'
