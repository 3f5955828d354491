kubectl patch node node02 -p 'spec: {taints: [{key: team, value: data, effect: NoSchedule}]}'
