import argparse from './lib/argparse.py?raw'
import collections from './lib/collections.py?raw'
import datetime from './lib/datetime.py?raw'
import httpServer from './lib/http_server.py?raw'
import io from './lib/io.py?raw'
import itertools from './lib/itertools.py?raw'
import logging from './lib/logging.py?raw'
import os from './lib/os.py?raw'
import posixpath from './lib/posixpath.py?raw'
import re from './lib/re.py?raw'
import small from './lib/small.py?raw'
import socket from './lib/socket.py?raw'
import subprocess from './lib/subprocess.py?raw'
import threading from './lib/threading.py?raw'
import urllib from './lib/urllib.py?raw'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { raise } from './exceptions.ts'
import { execute } from './execute.ts'
import { jsonActs, mathActs, patternActs } from './data-modules.ts'
import type { Machine } from './machine.ts'
import { parsePython } from './parser.ts'
import { builtInPackages, locationOf, packageDirectories } from './site-packages.ts'
import { hostModule } from './system-modules.ts'
import { PythonSyntaxError } from './tokens.ts'
import { type Dict, Module, Native, Scope, Tuple, type Steps, type Value } from './values.ts'
import { noteSyntax } from './limits.ts'

const folder = '/usr/local/lib/python3.13'

/**
 * The source of each standard library module, by name. Small modules share a file, each under a header line with its
 * name.
 */
const sources: ReadonlyMap<string, string> = new Map([
  ['argparse', argparse],
  ['collections', collections],
  ['datetime', datetime],
  ['http.server', httpServer],
  ['io', io],
  ['itertools', itertools],
  ['logging', logging],
  ['os', os],
  ['os.path', posixpath],
  ['posixpath', posixpath],
  ['re', re],
  ['socket', socket],
  ['subprocess', subprocess],
  ['threading', threading],
  ...[small, urllib].flatMap((text) =>
    [...text.matchAll(/^### (\S+)\n([\s\S]*?)(?=^### |$(?![\s\S]))/gm)].map((match) => [match[1]!, match[2]!] as const),
  ),
])

const packages = new Set(['http', 'urllib', 'concurrent'])

function native(
  name: string,
  acts: Readonly<Record<string, Native['act']>>,
  values: readonly (readonly [string, Value])[] = [],
): Module {
  return new Module(
    name,
    '',
    new Map<string, Value>([
      ['__name__', name],
      ...Object.entries(acts).map(([each, act]) => [each, new Native(each, act)] as const),
      ...values,
    ]),
  )
}

/** Modules that CPython implements in C. Their frames are omitted from tracebacks. */
const compiled = new Set(['io', 'time', 'signal', 'itertools', 'functools', 'datetime', 'collections'])

/** The parts of `collections` that need a native implementation. */
const collectionActs: Readonly<Record<string, Native['act']>> = {
  defaultdict: function* (machine, [missing = null, ...given], named) {
    const dict = (yield* machine.call(machine.builtins.get('dict')!, given, named)) as Dict
    if (missing !== null) dict.missing = missing
    return dict
  },
  namedtuple: function* (machine, [name = '', names = '']) {
    const fields =
      typeof names === 'string'
        ? names.split(/[\s,]+/).filter((each) => each !== '')
        : (yield* machine.list(names)).map(String)
    return new Native(
      String(name),
      (_, given, named) =>
        new Tuple(
          fields.map(
            (field, index) =>
              given[index] ??
              named.get(field) ??
              (given[index] === null || named.get(field) === null
                ? null
                : raise('TypeError', `${String(name)}.__new__() missing 1 required positional argument: '${field}'`)),
          ),
          { name: String(name), fields },
        ),
    )
  },
}

/** Creates the module loader. It searches the standard library, then the script's directory. */
export function libraryLoader(context: ProcessContext, beside: string): Machine['load'] {
  return function* (machine, name) {
    const known = machine.modules.get(name)
    if (known) return known
    const made = {
      _host: () => native('_host', hostModule(context)),
      math: () =>
        native('math', mathActs, [
          ['pi', Math.PI],
          ['e', Math.E],
          ['tau', 2 * Math.PI],
          ['inf', Infinity],
          ['nan', NaN],
        ]),
      _json: () => native('_json', jsonActs),
      _re: () => native('_re', patternActs),
      _collections: () => native('_collections', collectionActs),
    }[name]
    if (made) {
      const module = made()
      machine.modules.set(name, module)
      return module
    }
    const source = sources.get(name)
    if (source !== undefined)
      return yield* loaded(
        machine,
        name,
        compiled.has(name) ? `<frozen ${name}>` : `${folder}/${name.replaceAll('.', '/')}.py`,
        source,
      )
    if (packages.has(name)) return yield* loaded(machine, name, `${folder}/${name}/__init__.py`, '')
    const path = `${beside === '/' ? '' : beside}/${name.replaceAll('.', '/')}`
    const fileAt = (stem: string): string | undefined =>
      [`${stem}.py`, `${stem}/__init__.py`].find((each) => context.files.find(each)?.kind === 'file')
    const own = fileAt(path)
    // A pulled image has the real package, which the built-in one replaces.
    const subset = own === undefined ? builtInPackages.get(name) : undefined
    const location = subset && locationOf(context, name)
    if (subset && location) return yield* loaded(machine, name, `${location}/${name}/__init__.py`, subset.source)
    const file =
      own ??
      packageDirectories(context)
        .map((site) => fileAt(`${site}/${name.replaceAll('.', '/')}`))
        .find(Boolean)
    if (file !== undefined) return yield* loaded(machine, name, file, context.files.readText(file))
    return context.files.find(path)?.kind === 'directory'
      ? yield* loaded(machine, name, `${path}/__init__.py`, '')
      : undefined
  }
}

function* loaded(machine: Machine, name: string, file: string, source: string): Steps<Module> {
  const module = new Module(
    name,
    file,
    new Map<string, Value>([
      ['__name__', name],
      ['__file__', file],
    ]),
  )
  machine.modules.set(name, module)
  machine.sources.set(file, source)
  const scope = new Scope(module, undefined)
  try {
    yield* machine.framed(scope, '<module>', execute(machine, parsePython(source), scope))
  } catch (error) {
    machine.modules.delete(name)
    if (error instanceof PythonSyntaxError)
      noteSyntax(machine.context, source.split('\n')[error.line - 1]?.trim() ?? '')
    if (error instanceof PythonSyntaxError)
      raise(error.kind, `${error.message} (${file.slice(file.lastIndexOf('/') + 1)}, line ${error.line})`)
    throw error
  }
  return module
}
