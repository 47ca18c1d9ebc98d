// The client of Lambda's Runtime API for Node.js. AWS's own, aws-lambda-ric, needs a compiler to install.
// See https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html.
const fs = require('fs');
const {Agent, request} = require('http');
const path = require('path');
const {pathToFileURL} = require('url');

require('./https_redirect.js');

const {env} = process;
const api = `http://${env.AWS_LAMBDA_RUNTIME_API}/2018-06-01/runtime`;
const agent = new Agent({keepAlive: true});
const hasCallbacks = Number(env.AWS_EXECUTION_ENV.match(/\d+/)) < 24; // Lambda removed them in nodejs24.x.

let errorPath = 'init/error';
let onEmptyEventLoop = () => {};

function call(method, resource, body) {
    return new Promise((resolve, reject) => {
        request(`${api}/${resource}`, {method, agent}, (response) => {
            const parts = [];
            response.on('data', (part) => parts.push(part));
            response.on('end', () => resolve({headers: response.headers, body: Buffer.concat(parts)}));
        }).on('error', reject).end(body);
    });
}

function runtimeError(name, cause) {
    return Object.assign(new Error(String(cause), {cause}), {name: `Runtime.${name}`});
}

function reportError(error) {
    console.error(error);
    const payload = error instanceof Error
        ? {errorType: error.name, errorMessage: error.message, trace: String(error.stack).split('\n')}
        : {errorType: typeof error, errorMessage: String(error), trace: []};
    return call('POST', errorPath, JSON.stringify(payload));
}

async function importFile(file) {
    try {
        return require(file);
    } catch (error) {
        if (!['ERR_REQUIRE_ESM', 'ERR_REQUIRE_ASYNC_MODULE'].includes(error?.code)) throw error;
        return import(pathToFileURL(require.resolve(file)));
    }
}

async function loadHandler() {
    const [name, ...members] = path.basename(env._HANDLER).split('.');
    const stem = path.resolve(path.dirname(env._HANDLER), name);
    const file = ['.js', '.mjs', '.cjs'].map((extension) => stem + extension).find(fs.existsSync) ?? stem;

    const exported = await importFile(file).catch((error) => {
        if (error instanceof SyntaxError) throw runtimeError('UserCodeSyntaxError', error);
        throw /MODULE_NOT_FOUND/.test(error?.code) ? runtimeError('ImportModuleError', error) : error;
    });

    const handler = members.reduce((object, member) => object?.[member], exported);
    if (typeof handler !== 'function') throw runtimeError('HandlerNotFound', `${env._HANDLER} is not an exported function`);
    return handler;
}

function contextOf(headers, succeed, fail) {
    return {
        functionName: env.AWS_LAMBDA_FUNCTION_NAME,
        functionVersion: env.AWS_LAMBDA_FUNCTION_VERSION,
        memoryLimitInMB: env.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
        logGroupName: env.AWS_LAMBDA_LOG_GROUP_NAME,
        logStreamName: env.AWS_LAMBDA_LOG_STREAM_NAME,
        awsRequestId: headers['lambda-runtime-aws-request-id'],
        invokedFunctionArn: headers['lambda-runtime-invoked-function-arn'],
        getRemainingTimeInMillis: () => headers['lambda-runtime-deadline-ms'] - Date.now(),
        callbackWaitsForEmptyEventLoop: true,
        succeed, fail,
        done: (error, result) => (error == null ? succeed(result) : fail(error)),
    };
}

// A handler without a promise has finished when the event loop is empty, and only its callback gives a result.
function invoke(handler, {headers, body}) {
    return new Promise((resolve, reject) => {
        const context = contextOf(headers, resolve, reject);
        let called;
        const callback = (error, result) => {
            called ??= {result};
            if (error != null || !context.callbackWaitsForEmptyEventLoop) context.done(error, result);
        };

        const returned = handler(JSON.parse(body), context, hasCallbacks ? callback : undefined);
        const isPromise = typeof returned?.then === 'function';
        if (isPromise) returned.then((result) => resolve(called ? called.result : result), reject);
        else if (!hasCallbacks && returned !== undefined) resolve(returned);

        onEmptyEventLoop = () => {
            if (called || !isPromise) resolve(called?.result);
            else reject(runtimeError('NodeJsExit', "The handler's promise was never settled"));
        };
    });
}

// The error of a promise that nobody awaits must win against the handler's result.
let hasCrashed = false;

async function crash(error) {
    hasCrashed = true;
    try {
        await reportError(error);
    } finally {
        process.exit(128);
    }
}

async function main() {
    const handler = await loadHandler();
    await new Promise(setImmediate);

    while (!hasCrashed) {
        const next = await call('GET', 'invocation/next');
        const invocation = `invocation/${next.headers['lambda-runtime-aws-request-id']}`;
        errorPath = `${invocation}/error`;
        env._X_AMZN_TRACE_ID = next.headers['lambda-runtime-trace-id'];

        try {
            const result = JSON.stringify(await invoke(handler, next)) ?? 'null';
            await new Promise(setImmediate);
            if (!hasCrashed) await call('POST', `${invocation}/response`, result);
        } catch (error) {
            await reportError(error);
        }
    }
}

process.on('beforeExit', () => onEmptyEventLoop());
process.on('uncaughtException', crash);
process.on('unhandledRejection', (reason) => crash(runtimeError('UnhandledPromiseRejection', reason)));
main().catch(crash);
