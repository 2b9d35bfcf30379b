#!/usr/bin/env node
// Checks the links, compiles the snippets and runs the commands of the documentation. See README.md in this directory.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { allPages, blocksOf, brokenLinksOf, filesBelow, linksOf, proseOf, read, root } from './pages.js'

const ATTRIBUTES = ['exit', 'file', 'from', 'in', 'installs', 'output', 'package', 'skip', 'slow']
const DATA_LANGUAGES = ['diff', 'dockerfile', 'ebnf', 'hocon', 'json', 'properties', 'text', 'yaml']
const COMMAND = /^(\$ |(\.\/)?(heddle [a-z-]|gradlew? )|(mvn|sbt|javac?) )/m
const COMMAND_TIMEOUT_MILLIS = 30 * 60_000
const CLASS_PATH = ['tools/cli/target/heddle-api.jar', 'tools/cli/target/heddle-api-pekko.jar', 'extensions/services/kafka/target/classes',
  'examples/cluster/target/classes', 'examples/cluster/target/lib/*', 'examples/existing-tests/target/lib/*',
  'tools/cli/target/heddle.jar']
const IMPORTS = ['dev.heddle', 'dev.heddle.api', 'dev.heddle.api.kafka', 'dev.heddle.api.pekko', 'dev.heddle.api.postgres',
  'dev.heddle.api.fuzz', 'dev.heddle.api.http', 'dev.heddle.api.jdbc',
  'dev.heddle.junit', 'static dev.heddle.api.Fault', 'static dev.heddle.api.Property',
  'static dev.heddle.api.pekko.Actors', 'java.time', 'java.util', 'java.util.concurrent', 'org.junit.jupiter.api',
  'org.apache.pekko.cluster.sharding.typed', 'org.apache.pekko.cluster.sharding.typed.javadsl',
  'static com.example.Placeholders']

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'all': { type: 'boolean' }, 'no-commands': { type: 'boolean' }, 'installed': { type: 'string' } },
})
const work = fs.mkdtempSync(path.join(os.tmpdir(), 'heddle-docs-'))
const repository = path.resolve(options.installed ?? path.join(work, 'repository'))
const counts = { 'compiled': 0, 'run': 0, 'compared': 0, 'not run': 0, 'exempt': 0, 'wrong': 0 }

function fail(place, problem) {
  counts.wrong++
  console.log(`${place}: ${problem}`)
}

function write(file, text) {
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, text)
  return file
}

/** Fills a directory with links to the entries of another directory. */
function mirror(source, directory, except) {
  fs.mkdirSync(directory, { recursive: true })
  for (const name of fs.existsSync(source) ? fs.readdirSync(source) : []) {
    if (!except.includes(name)) fs.symlinkSync(path.join(source, name), path.join(directory, name))
  }
  return directory
}

/** Checks that the lines of a block occur in a string, in their order. An ellipsis stands for any text. */
function compare(block, text, source) {
  // A build tool repeats its prefix on each part of a wrapped line.
  const squeeze = words => words.replace(/\x1b\[[\d;]*m/g, '').replace(/^\[(info|warn|warning|error)\]/gim, '')
    .replace(/\s+/g, ' ').trim()
  let rest = squeeze(text)
  counts.compared++
  for (const part of block.text.split(/[\n…]/).map(squeeze)) {
    if (!rest.includes(part)) return fail(block.place, `'${part}' is not in ${source}`)
    rest = rest.slice(rest.indexOf(part) + part.length)
  }
}

/** Checks that a block is data, or that something compiles it, runs it or compares it. */
function classify(block) {
  const { place, language, text, attributes } = block
  const { skip, from, file, output } = attributes
  const unknown = Object.keys(attributes).find(name => !ATTRIBUTES.includes(name))
  if (unknown) {
    fail(place, `unknown attribute '${unknown}' (known attributes: ${ATTRIBUTES.join(', ')})`)
  } else if (skip === true) {
    fail(place, 'an exemption needs a reason; write skip="REASON"')
  } else if (skip) {
    counts.exempt++
    console.log(`${place}: exempt: ${skip}`)
  } else if (from) {
    compare(block, fs.existsSync(path.resolve(root, from)) ? read(from) : '', from)
  } else if (language === 'text' && !output && (COMMAND.test(text) || /\);$/m.test(text))) {
    fail(place, 'code in a block of text; give it the language sh or java')
  } else if (!file && !['java', 'sh', ...DATA_LANGUAGES].includes(language)) {
    fail(place, `nothing checks this ${language} block; add file=PATH and a command that builds it, or from=PATH`)
  }
}

/** Completes a snippet, which is a whole file, members of a class, or the body of a method. */
function sourceOf({ text, attributes }, name) {
  if (/^package /m.test(text)) return text
  const header = `package ${attributes.package ?? 'com.example'};`
  if (/^import /m.test(text)) return header + text
  const members = /^(@|(static|final|class|record|void) )/.test(text)
    ? text
    : `${/^return /m.test(text) ? 'Object' : 'void'} snippet() throws Exception { ${text} }`
  const imports = IMPORTS.map(prefix => `import ${prefix}.*;`).join(' ')
  return `${header} ${imports} class ${name} { ${members} }`
}

/** Compiles all snippets together, so that a page can use the classes of another page. */
function compile(blocks) {
  const files = blocks.map((block, index) => {
    const declared = block.text.match(/^(?:package|import) [^]*?^(?:public |final )*(?:class|record|interface) (\w+)/m)
    const name = declared?.[1] ?? `Snippet${index}`
    return write(path.join(work, 'java', block.place, `${name}.java`), sourceOf(block, name))
  })
  const javac = spawnSync('javac', ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-encoding', 'UTF-8', '-Xlint:all,-path',
    '-Werror', '-cp', CLASS_PATH.join(':'), '-d', path.join(work, 'classes'), 'docs/site/Placeholders.java', ...files],
  { cwd: root, encoding: 'utf8' })
  counts.compiled += files.length
  if (javac.status !== 0) fail('javac', javac.error ?? javac.stderr.replaceAll(`${work}/java/`, ''))
}

/** Runs a block, of which only the last command may fail, and returns its output. */
function run({ place, text, attributes }, directory) {
  const expected = Number(attributes.exit ?? 0)
  // A search that finds nothing would use its whole budget.
  const script = expected === 0
    ? text.replace(/(time[= ])\d+[mh]\b/gi, (_, option) => `${option}10s`)
    : `trap 'exit 99' ERR\n${text.replace(/(.*\\\n)*.*\n$/, 'trap - ERR\n$&')}`
  const start = Date.now()
  const { status, stdout, error } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', `exec 2>&1\n${script}`], {
    cwd: directory, encoding: 'utf8', input: '', timeout: COMMAND_TIMEOUT_MILLIS, maxBuffer: Infinity,
    env: {
      ...process.env,
      PATH: `${root}:${process.env.PATH}`,
      MAVEN_OPTS: `${process.env.MAVEN_OPTS ?? ''} -Dmaven.repo.local=${repository}`,
    },
  })
  counts.run++
  console.log(`${place}: ran for ${Math.round((Date.now() - start) / 1000)} s`)
  if (error) fail(place, `cannot run the block in ${directory}: ${error.message}\n${stdout ?? ''}`)
  else if (status !== expected) fail(place, `exit code ${status} instead of ${expected}\n${stdout}`)
  return stdout ?? ''
}

/** Follows a page as a reader would, in a directory that looks like the checkout. */
function follow(page) {
  const home = mirror(root, fs.mkdtempSync(path.join(work, 'page-')), ['.mvn', 'runs', 'target'])
  fs.cpSync(path.join(root, 'docs/site/projects'), home, { recursive: true })
  let output = ''
  for (const block of blocksOf(page)) {
    const { file, slow, skip, from, installs } = block.attributes
    const directory = block.attributes.in ?? '.'
    if (file && fs.existsSync(path.join(root, path.join(directory, file).split('/')[0]))) {
      fail(block.place, `'${file}' would change the checkout; add in=DIRECTORY`)
    } else if (file) {
      write(path.join(home, directory, file), block.text)
    } else if (block.language === 'sh' && !skip && !from && !installs) {
      output = slow && !options.all ? null : run(block, path.join(home, directory))
      if (output === null) counts['not run']++
    } else if (block.attributes.output && output !== null) {
      compare(block, output, `the output:\n${output}`)
    }
  }
}

/** Installs Heddle into a Maven repository of its own, which links to the user's for all other artifacts. */
function install(block) {
  const users = path.join(os.homedir(), '.m2/repository')
  mirror(users, repository, ['dev'])
  mirror(path.join(users, 'dev'), path.join(repository, 'dev'), ['heddle'])
  run(block, root)
}

/** Checks the options of all calls of heddle, also of those in a sentence or in a slow block. */
function checkOptions(pages) {
  const optionsIn = text => text?.match(/--[a-z][a-z-]*/g) ?? []
  const known = optionsIn(spawnSync(path.join(root, 'heddle'), ['completion'], { encoding: 'utf8' }).stdout)
  for (const page of pages) {
    const code = [...proseOf(page).match(/`[^`]*`/g) ?? [], ...blocksOf(page).map(block => block.text)]
    const calls = code.join('\n').replaceAll('\\\n', '').match(/(^|`|\.\/)heddle [^|&\n]*/gm) ?? []
    calls.flatMap(optionsIn).filter(option => !known.includes(option))
      .forEach(option => fail(page, `heddle has no option ${option}`))
  }
}

function checkLinks(documentation) {
  for (const page of new Set([...filesBelow('.', '.md'), ...documentation])) {
    brokenLinksOf(page).forEach(link => fail(page, `broken link '${link.text}'`))
  }
  for (const page of documentation.filter(page => page.startsWith('docs/') && page !== 'docs/README.md')) {
    const contents = page.startsWith('docs/upstream/') ? 'docs/bugs-found.md' : 'docs/README.md'
    if (!linksOf(contents).some(link => link.file === page)) {
      fail(page, `not in the table of contents; add it to ${contents}`)
    }
  }
}

try {
  const pages = [...new Set([...allPages(), ...positionals])]
  const blocks = pages.flatMap(blocksOf)
  checkLinks(pages)
  checkOptions(pages)
  blocks.forEach(classify)
  compile(blocks.filter(({ language, attributes }) => language === 'java'
    && !attributes.skip && !attributes.from && !(attributes.file && attributes.slow)))
  if (!options['no-commands']) {
    const installation = blocks.filter(block => block.attributes.installs)
    if (options.all && !options.installed) installation.forEach(install)
    else counts['not run'] += installation.length
    for (const page of positionals.length > 0 ? positionals : pages) follow(page)
  }
} finally {
  fs.rmSync(work, { recursive: true })
}
console.log(Object.entries(counts).map(([name, count]) => `${count} ${name}`).join(', '))
process.exitCode = counts.wrong > 0 ? 1 : 0
