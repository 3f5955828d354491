kubectl patch deployment reports -p 'spec: {template: {spec: {tolerations: [{key: team, effect: NoSchedule}]}}}'
