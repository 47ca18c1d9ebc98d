// The clients of the AWS SDK for JavaScript v3, for functions that do not bundle it. riparium_sdk_bridge.py makes their calls.
const {spawn} = require('child_process');
const {createInterface} = require('readline');
const {Readable} = require('stream');

const pending = new Map(); // The callbacks of the calls, by ID.
let nextId = 0;
let bridge;

function encode(key, value) {
    return this[key] instanceof Uint8Array ? {$bytes: Buffer.from(this[key]).toString('base64')} : value;
}

function decode(key, value) {
    if (value?.$date) return new Date(value.$date);
    if (value?.$bytes === undefined) return value;

    const bytes = Buffer.from(value.$bytes, 'base64');
    if (key === 'Body') {
        return Object.assign(Readable.from([bytes]), {
            transformToString: async (encoding) => bytes.toString(encoding),
            transformToByteArray: async () => bytes,
        });
    }
    return Object.defineProperty(new Uint8Array(bytes), 'transformToString', {value: (encoding) => bytes.toString(encoding)});
}

function startBridge({python, packages}) {
    const options = {env: {...process.env, PYTHONPATH: packages}, stdio: ['pipe', 'pipe', 'inherit']};
    const child = spawn(python, [`${__dirname}/riparium_sdk_bridge.py`], options);

    createInterface({input: child.stdout}).on('line', (line) => {
        const response = JSON.parse(line, decode);
        pending.get(response.id)(response);
        pending.delete(response.id);
        if (!pending.size) child.stdout.unref();
    });

    // Neither process is of use without the other.
    child.on('exit', () => process.exit(1));

    // A handler can end with an empty event loop, so only a pending call keeps that busy.
    for (const handle of [child, child.stdin, child.stdout]) handle.unref();
    return child;
}

const valueOf = async (provider) => (typeof provider === 'function' ? provider() : provider);

module.exports = (settings) => {
    bridge ??= startBridge(settings);
    const errors = {};

    async function call({config}, kind, name, input = {}) {
        const trace = process.env._X_AMZN_TRACE_ID; // The emulator stops recursive invocations by it.
        const request = {
            id: nextId++, service: settings.service, kind, name, input,
            region: await config.region(),
            endpoint: config.endpoint,
            credentials: await valueOf(config.credentials),
            headers: trace ? {'X-Amzn-Trace-Id': trace} : {},
        };

        const {output, error} = await new Promise((resolve) => {
            pending.set(request.id, resolve);
            bridge.stdout.ref();
            bridge.stdin.write(JSON.stringify(request, encode) + '\n');
        });
        if (error) throw Object.assign(new (errors[error.name] ?? Error)(error.message), error);
        return output;
    }

    class Client {
        constructor(config = {}) {
            this.config = {...config, region: () => valueOf(config.region ?? process.env.AWS_REGION)};
        }

        send({operation, input}, ...more) {
            const result = call(this, 'command', operation, input);
            const callback = more.find((argument) => typeof argument === 'function');
            return callback ? result.then((output) => callback(null, output), callback) : result;
        }

        destroy() {}
    }

    class AggregatedClient extends Client {}

    function command(operation) {
        AggregatedClient.prototype[operation[0].toLowerCase() + operation.slice(1)] = function (input, ...more) {
            return this.send({operation, input}, ...more);
        };

        return class {
            constructor(input) {
                Object.assign(this, {operation, input});
            }
        };
    }

    return {
        Client, AggregatedClient, command,
        error: (name) => (errors[name] = class extends Error {}),
        waiter: (name) => ({client}, input) => call(client, 'waiter', name, input),
        paginator: (name) => async function* ({client}, input) {
            yield* await call(client, 'paginator', name, input);
        },
    };
};
