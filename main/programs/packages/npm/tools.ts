/** Commands from npm packages that cannot work in a lab. Their packages install, and running them is refused. */
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { FileInode } from '../../../node/runtime/files/inode.ts'
import { manual } from './errors.ts'

const prebuild = 'build on your own computer, and copy the result into the image'
const useNode = 'start your program with node'

const kinds = [
  ['compiler', 'tsc ts-node ts-node-dev tsx babel babel-node swc nest node-gyp node-pre-gyp prisma', prebuild],
  [
    'bundler',
    'webpack webpack-cli webpack-dev-server vite esbuild rollup parcel ncc tsup next nuxt ng react-scripts vue-cli-service',
    prebuild,
  ],
  ['file watcher', 'nodemon node-dev supervisor', useNode],
  ['process manager', 'pm2 pm2-runtime pm2-docker forever', useNode],
  ['test runner', 'jest vitest cypress playwright', 'run your tests on your own computer'],
  ['package manager', 'yarn yarnpkg pnpm bun corepack lerna turbo nx', 'use npm'],
] as const

export function toolRefusal(command: string): NotSimulatedError | undefined {
  const [kind, , advice] = kinds.find(([, names]) => names.split(' ').includes(command)) ?? []
  return kind && new NotSimulatedError(`the ${kind} ${command}`, `it cannot run; ${advice}`, { manual })
}

/** An executable that fails with this note. */
export const refusedCommand = ({ feature, instead }: Pick<NotSimulatedError, 'feature' | 'instead'>): FileInode =>
  new FileInode('', { program: 'npm', settings: { refused: { feature, instead } } })
