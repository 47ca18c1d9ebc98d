'use strict'
// Shared code of the Node.js peers for ../harness/contract.py, which read one command per line and print one response per line.
const { EventEmitter, once } = require('node:events')
const { createInterface } = require('node:readline')
const { inspect } = require('node:util')

class Missing extends Error {} // The library does not support the command.

// The distinct records that the members of a group have consumed.
class Seen {
  words = new Set()
  news = new EventEmitter()

  add (key, value, header) {
    this.words.add(`${key}=${value}/${header}`)
    this.news.emit('more')
  }

  async until (count) {
    while (this.words.size < count) await once(this.news, 'more')
    return this.words
  }
}

function records (first, count) {
  return Array.from({ length: Number(count) }, (_, index) => String(Number(first) + index))
    .map(number => ({ key: `k${number}`, value: number, headers: { by: 'contract'.repeat(16) } }))
}

// The admin verbs of ../harness/contract.py. `steps(name)` gives rows of [method, expected pattern, ...arguments].
function adminVerbs (admin, methods, steps) {
  return {
    admin_methods: () => methods,
    admin_steps: name => steps(name).map(([method]) => method),
    async admin_step (name, index) {
      const [method, expected, ...parameters] = steps(name)[index]
      const text = await admin[method](...parameters).then(result => inspect(result, { depth: 9, maxArrayLength: null }), error => `error: ${inspect(error, { depth: 9 })}`)
      return [expected, ...text.split(/\s+/)]
    }
  }
}

async function answer (client) {
  for await (const line of createInterface({ input: process.stdin })) {
    const [verb, ...words] = line.split(' ')
    try {
      if (!client[verb]) throw new Missing()
      console.log(['ok', ...(await client[verb](...words) ?? [])].join(' '))
    } catch (error) {
      console.log(error instanceof Missing ? 'missing' : `failed ${error?.stack ?? error}`.replaceAll('\n', ' '))
    }
  }
}

module.exports = { adminVerbs, answer, records, Missing, Seen }
