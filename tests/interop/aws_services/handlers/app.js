// The handler of function_runtimes_test.py. The event names what it does.
exports.handle = (event, context, callback) => {
    console.info('handling', event);
    switch (event) {
        case 'return': return Promise.resolve({name: context.functionName, text: 'chào'});
        case 'return an error': return callback(null, {errorType: 'None'});
        case 'pid': return context.succeed(process.pid);
        case 'fail without a reason': return Promise.reject();
        case 'print success and fail':
            require('child_process').execFileSync('echo', ['{"status":"ok"}'], {stdio: 'inherit'});
            throw new Error('not stored');
        case 'return too much': return Promise.resolve('x'.repeat(7_000_000));
        case 'exit': return process.exit(0);
        case 'hang': return setTimeout(callback, 600_000);
        case 'call back with an error': return setImmediate(callback, 'not stored');
        case 'throw later': return setImmediate(() => JSON.parse(''));
        case 'never settle': return new Promise(() => {});
        case 'ignore a rejection':
            Promise.reject();
            return Promise.resolve();
    }
};
