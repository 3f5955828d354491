kubectl patch deployment reports -p 'spec: {template: {spec: {nodeSelector: {team: data}}}}'
