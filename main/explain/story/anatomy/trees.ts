import type { CommandNode } from '../../../api/machinery/flags/reading.ts'
import { etcdctlTree } from '../../../cli/etcdctl/command-tree.ts'
import { crictlTree } from '../../../node-commands/crictl/crictl.ts'
import { kubectlTree } from '../../hints/kubectl/run.ts'
import { helmTree } from '../../hints/tools/helm.ts'

const trees = [kubectlTree, helmTree, etcdctlTree, crictlTree]

/** The declarations of a program that describes its commands and flags. */
export const treeOf = (program: string | undefined): CommandNode | undefined =>
  trees.find(({ name }) => name === program)
