package com.example;

public class Cleanup implements Runnable {
    @Override
    public void run() {}
}
