#!/usr/bin/env node
// Builds the site into docs/site/target/html, and checks its links. See README.md in this directory.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { allPages, brokenLinksOf, filesBelow, linksOf, read, root } from './pages.js'

const PAGES = 'docs/site/target/pages'
const HTML = 'docs/site/target/html'
const API_SOURCES = ['simulator/api/src/main/java', 'tools/common/src/main/java', 'tools/junit/src/main/java', 'extensions/services/kafka/src/main/java',
  'extensions/services/postgres/src/main/java', 'extensions/services/http/src/main/java', 'extensions/services/jdbc/src/main/java',
  'aspects/akka/src/main/java', 'aspects/pekko/target/generated-sources/pekko/main/java']
const API_PACKAGES = ['', '.api', '.api.experimental', '.api.fuzz', '.api.http', '.api.jdbc',
  '.api.akka', '.api.pekko', '.api.kafka', '.api.postgres', '.junit']

function stop(code, message) {
  console.error(message)
  process.exit(code)
}

const [sources, base = '/'] = process.argv.slice(2)
if (!/^https?:\/\//.test(sources) || !/^\/(.*\/)?$/.test(base)) {
  stop(2, `usage: docs/site/build.js SOURCES [BASE]
  SOURCES  the address of the repository's files, such as https://HOST/OWNER/NAME/blob/main
  BASE     the path of the site on its server, such as /heddle/ (default: /)`)
}

function run(command, args, cwd = root) {
  const env = { ...process.env, BASE: base, SOURCES: sources }
  const { status, error } = spawnSync(command, args, { cwd, stdio: 'inherit', env })
  if (status !== 0) stop(1, `${command} failed: ${error?.message ?? `exit code ${status}`}`)
}

/** Copies a page for the generator. Links that leave the documentation then lead to the repository. */
function stage(page, published) {
  const renamed = file => file.replace('README.md', 'index.md')
  let text = read(page).replace(/^( *```\w+) .*/gm, '$1')
  for (const { text: link, file, anchor } of linksOf(page)) {
    const outside = `${sources.replace(/\/$/, '')}/${file}${anchor ? `#${anchor}` : ''}`
    text = text.replaceAll(`](${link})`, `](${published.includes(file) ? renamed(link) : outside})`)
  }
  fs.mkdirSync(path.join(PAGES, path.dirname(page)), { recursive: true })
  fs.writeFileSync(path.join(PAGES, renamed(page)), text)
}

function writeJavadoc() {
  run('mvn', ['-B', '-q', '-Dmaven.test.skip', '-pl',
    'aspects/akka,aspects/pekko,extensions/services/kafka,extensions/services/postgres',
    '-am', 'package',
    'dependency:build-classpath', '-Dmdep.outputFile=target/class-path.txt'])
  const classPath = ['aspects/akka', 'aspects/pekko', 'extensions/services/kafka', 'extensions/services/postgres', 'tools/junit']
    .flatMap(module => [`${module}/target/classes`, read(`${module}/target/class-path.txt`)])
  const files = API_SOURCES.flatMap(directory => filesBelow(directory, '.java'))
    .filter(file => API_PACKAGES.some(name => read(file).includes(`package dev.heddle${name};`)))
  run('javadoc', ['-quiet', '-notimestamp', '-Xdoclint:all,-missing', '-encoding', 'UTF-8', '-d', `${HTML}/api`,
    '-doctitle', 'Heddle API', '-windowtitle', 'Heddle API', '-header', `<a href="${base}">Heddle</a>`,
    '-cp', classPath.join(':'), ...files])
}

/** Returns the links of a built page whose file or anchor is not in the site. */
function brokenLinksOfBuilt(page) {
  const address = `site://host${base}${path.relative(HTML, page)}`
  return [...read(page).matchAll(/<\w[^<>]* (?:href|src)="([^"]*)"/g)].map(match => match[1]).filter(link => {
    const { protocol, pathname, hash } = new URL(link, address)
    const file = path.join(HTML, decodeURIComponent(pathname).replace(/\/$/, '/index.html').slice(base.length))
    const id = decodeURIComponent(hash.slice(1)).replaceAll('<', '&lt;').replaceAll('>', '&gt;')
    return protocol === 'site:'
      && !(pathname.startsWith(base) && fs.existsSync(file) && (!id || read(file).includes(`id="${id}"`)))
  })
}

process.chdir(root)
fs.rmSync('docs/site/target', { recursive: true, force: true })
const pages = allPages()
const images = filesBelow('docs', '.png')
pages.forEach(page => stage(page, [...pages, ...images]))
images.forEach(image => fs.cpSync(image, path.join(PAGES, image)))
run('npm', ['ci', '--no-audit', '--no-fund'], 'docs/site')
run('npx', ['vitepress', 'build'], 'docs/site')
writeJavadoc()

const built = filesBelow(HTML, '.html')
const broken = [
  ...pages.flatMap(page => brokenLinksOf(page).map(link => `${page}: broken link '${link.text}'`)),
  ...built.flatMap(page => brokenLinksOfBuilt(page).map(link => `${page}: broken link '${link}'`)),
]
if (broken.length > 0) stop(1, broken.join('\n'))
console.log(`${built.length} pages in ${HTML}, with no broken link`)
