import { test } from 'vitest'
import { componentFaults } from '../e2e/component-faults.ts'
import { checkFault } from './component-health-lab.ts'

// Five minutes cover several restarts and a failed startup probe.
for (const row of componentFaults) test(row.name, () => checkFault(row, 300_000), 300_000)
